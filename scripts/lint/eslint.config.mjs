// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

const PAGES = "rest-sidecar/src/main/resources/**";

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ["**/*.{ts,mts,cts}"] })),
  { files: [PAGES + "/*.js"], languageOptions: { globals: globals.browser } },
  { ignores: [PAGES], languageOptions: { globals: globals.node } },
];
