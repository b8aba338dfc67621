#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The failover cases, or those that match the expression CASES, through the DLL and two Linux nodes on PostgreSQL. Then the state that moves.
# shellcheck source=interop-tests/platforms/wine/lib.sh
. interop-tests/platforms/wine/lib.sh
java_options="-Dnetwork.all=true -Dnetwork.sanitizer=none -Dnetwork.cases=(${CASES:-}).*:.C,"
through_dll relay.FailoverIT \
    'relay.NetworkClientIT#a_move_takes_the_state_along(java.lang.String)' \
    relay.NetworkClientIT#an_operation_that_has_given_output_or_an_iv_is_not_begun_again \
    relay.NetworkClientIT#a_lost_answer_stores_nothing_twice_and_keeps_the_programs_iv \
    relay.NetworkClientIT#a_repeat_neither_spends_an_approval_nor_asks_for_another \
    relay.NetworkClientIT#no_thread_sees_an_error_while_connections_end \
    relay.NetworkClientIT#an_outage_of_all_nodes_ends_an_operation_and_lets_sessions_be_closed \
    relay.NetworkClientIT#a_logout_ends_every_search \
    relay.NetworkClientIT#the_slots_of_a_folder_have_the_numbers_of_their_files
result library-network 'failover cases'
left_out library-network "NetworkClientIT's other tests" 'they need fork, signals, /proc, TSan, pkcs11-tool or ferrohsm-client-check'
