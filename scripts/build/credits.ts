/**
 * The notices that the build cannot read from a licence file in `node_modules`. Each copyright line is copied
 * from the licence or the source of the work. Check the lines when you update the package that contains it.
 */

export interface Credit {
  readonly licence: 'MIT' | 'Apache-2.0' | 'BSD-3-Clause';
  readonly copyright?: string;
  /** A licence file. */
  readonly file?: string;
  /** A source file that starts with the licence as a comment. */
  readonly header?: string;
}

type Credits = Readonly<Record<string, Credit>>;

const mit = (copyright: string): Credit => ({ licence: 'MIT', copyright: `Copyright (c) ${copyright}` });
const apache = (copyright: string): Credit => ({
  licence: 'Apache-2.0',
  copyright: `Copyright ${copyright}`,
});

/** Packages that are published without a licence file. */
export const missingLicences: Credits = {
  '@bufbuild/protobuf': apache('2021-2026 Buf Technologies, Inc.'),
  '@microsoft/fast-element': mit('Microsoft Corporation'),
  '@microsoft/fast-foundation': mit('Microsoft Corporation'),
  '@microsoft/fast-web-utilities': mit('Microsoft Corporation'),
  '@vscode/l10n': mit('Microsoft Corporation'),
};

/** Other works that a package or a source file contains, so esbuild does not report them. */
export const containedWorks: Readonly<Record<string, Credits>> = {
  '@bufbuild/protobuf': {
    'Protocol Buffers (varint coding and well-known types)': {
      licence: 'BSD-3-Clause',
      header: 'node_modules/@bufbuild/protobuf/dist/esm/wire/varint.js',
    },
  },
  '@modelcontextprotocol/server': {
    ajv: { licence: 'MIT', file: 'node_modules/ajv/LICENSE' },
    'ajv-formats': mit('2020 Evgeny Poberezkin'),
    'content-type': mit('2015 Douglas Christopher Wilson'),
    'fast-deep-equal': { licence: 'MIT', file: 'node_modules/fast-deep-equal/LICENSE' },
    'fast-uri': { licence: 'BSD-3-Clause', file: 'node_modules/fast-uri/LICENSE' },
    'json-schema-traverse': { licence: 'MIT', file: 'node_modules/json-schema-traverse/LICENSE' },
  },
  '@vscode/tree-sitter-wasm': {
    'Emscripten (the WebAssembly runtime)': mit('2010-2014 Emscripten authors'),
    'tree-sitter': mit('2018-2024 Max Brunsfeld'),
    'tree-sitter-c-sharp': mit('2014-2023 Max Brunsfeld, Damien Guard, Amaan Qureshi, and contributors.'),
    'tree-sitter-go': mit('2014 Max Brunsfeld'),
    'tree-sitter-java': mit('2017 Ayman Nadeem'),
    'tree-sitter-php': mit(
      '2017 Josh Vera, GitHub\nCopyright (c) 2019 Max Brunsfeld, Amaan Qureshi, Christian Frøystad, Caleb White',
    ),
    'tree-sitter-python': mit('2016 Max Brunsfeld'),
    'tree-sitter-ruby': mit('2016 Rob Rix'),
    'tree-sitter-rust': mit('2017 Maxim Sokolov'),
    'tree-sitter-typescript (with tree-sitter-tsx)': mit('2017 Max Brunsfeld'),
  },
  'src/formats/schema/protobuf/registryFiles.ts': {
    'Google APIs (the message definitions of google/type, shortened)': apache('Google LLC'),
  },
};

/** Attributions that a licence requires in addition to its text. */
export const attributions: Readonly<Record<string, string>> = {
  '@vscode/codicons':
    'The icon font codicon.ttf is by Microsoft Corporation and contributors. It is unmodified.',
};
