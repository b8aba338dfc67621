#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The integration tests' C programs and every mechanism's vectors, through the DLL and a private daemon.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
through_dll \
    CallsIT#wrong_calls_get_the_return_value_that_the_specification_names \
    CallsIT#the_functions_of_3_0_and_3_2_do_what_the_specification_says \
    CallsIT#handles_and_numbers_keep_their_meaning_in_parameters_and_templates \
    CallTableIT#every_call_gets_a_code_that_the_specification_allows \
    VectorsIT
result library 'calls and vectors'
left_out library 'BatchesIT, ForkIT' 'they fork, or replace functions of glibc'
left_out library "CallsIT's other tests" 'they need signals or ASan, or are in the check threads'
