# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
"""The commands `make one`, `make check` and `make coverage`. ADR 104 explains their design."""
