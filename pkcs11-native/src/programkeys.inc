// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Generated from org.ferrohsm.core.config.ConfigKey by ConfigKeyFilesTest. Do not edit. */
{"gcm.iv", true},
{"slots.free", true},
{"slots.new-mechanisms", true},
{"approval.wait", true},
{"approval.purpose", false},
{"mode", false},
{"remote", false},
{"remote.timeout", false},
{"remote.call-timeout", false},
{"daemon.socket", false},
