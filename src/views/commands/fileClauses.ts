/** The `when` clauses that recognize a type of file. */

export const composeFile = 'resourceFilename =~ /compose.*[.]ya?ml$/';
export const kafkaFile = 'resourceLangId == kafka';
export const kafkaEditor = 'editorLangId == kafka';
export const jsonFile = 'resourceLangId =~ /^jsonl?$/';
const toolFileNames =
  '[.].*|package(-lock)?|[jt]sconfig.*|composer|deno|biome|angular|nx|turbo|nest-cli|renovate|manifest|launch|tasks|' +
  '(app|launch)?settings.*|.*[.](config|schema)';
export const messageFile =
  `${jsonFile} && !(resourceFilename =~ /^(${toolFileNames})[.]json$/i)` +
  ' && !(resourceDirname =~ /[.](eddy|vscode)$|node_modules/)';
export const schemaFile =
  'resourceScheme != eddy-schema && resourceFilename =~ /[.](avsc|proto|schema[.]json)$/';
