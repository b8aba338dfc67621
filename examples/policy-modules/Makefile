# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Builds each NAME.c into $(OUT)/NAME.wasm. On Debian: apt-get install clang lld make
OUT = target
FLAGS = --target=wasm32 -std=c2x -O2 -ffreestanding -nostdlib -mbulk-memory -Wall -Wextra -Werror -Wl,--no-entry -Wl,--strip-all

.PHONY: all
all: $(patsubst %.c,$(OUT)/%.wasm,$(wildcard *.c))

$(OUT)/%.wasm: %.c module.h
	@mkdir -p $(OUT)
	clang $(FLAGS) -o $@ $<
