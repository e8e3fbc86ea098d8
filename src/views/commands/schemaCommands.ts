/** The entries of the command table for the schema registry. */
import { type CommandEntry, menu, onlyIf, rowItem } from './entry.ts';
import { schemaFile } from './fileClauses.ts';

const hasRegistry = 'eddy.cluster.hasRegistry';
const anySchema = /^(subject|version)/;

// biome-ignore format: with one line per property, the table would be three times as long
export const schemaCommands = {
  'eddy.schemas.open': { title: 'Open Schema', icon: 'go-to-file', target: 'schema', palette: hasRegistry,
    menus: [rowItem('subject', 'inline@1'), rowItem(anySchema, '1_schema@1')] },
  'eddy.schemas.comparePrevious': { title: 'Compare with Previous Version', icon: 'diff', target: 'subject',
    menus: [rowItem('version.later', 'inline@1', '1_schema@2')] },
  'eddy.schemas.compare': { title: 'Compare Schema Versions…', target: 'subject', palette: hasRegistry,
    menus: [rowItem(anySchema, '1_schema@3')] },
  'eddy.schemas.save': { title: 'Save Schema As…', target: 'subject', palette: hasRegistry,
    menus: [rowItem(anySchema, '2_schema@1')] },
  'eddy.schemas.generate': { title: 'Generate .kafka File from Schema', target: 'subject',
    palette: hasRegistry, menus: [rowItem(anySchema, '2_schema@2')] },
  'eddy.schemas.copyUrl': { title: 'Copy Schema Registry URL', icon: 'copy', target: 'registry',
    palette: hasRegistry, menus: [rowItem('schemas', 'inline@2', '2_schema@3')] },
  'eddy.schemas.check': { title: 'Check File Against Subject…', target: 'registry',
    menus: [rowItem('subject', '3_schema@1')] },
  'eddy.schemas.add': { title: 'Register Schema…', icon: 'add', target: 'registry', writes: true,
    takesCluster: true,
    menus: [rowItem('schemas', 'inline@1'), rowItem(/^(schemas|subject)$/, '3_schema@2')] },
  'eddy.schemas.checkFile': { title: 'Check Schema File…', target: 'registry',
    palette: `${hasRegistry} || ${schemaFile}`, menus: [menu('editor/context', schemaFile, 'eddy@3')] },
  'eddy.schemas.registerFile': { title: 'Register Schema File…', target: 'registry', writes: true,
    refreshes: false, palette: `${hasRegistry} || ${schemaFile}`,
    menus: [menu('editor/context', schemaFile, 'eddy@4')] },
  'eddy.schemas.setLevel': { title: 'Set Compatibility Level…', target: 'subject', writes: true,
    palette: hasRegistry, menus: [rowItem('subject', '3_schema@3')] },
  'eddy.schemas.setDefaultLevel': { title: 'Set Default Compatibility Level…', target: 'registry',
    writes: true, palette: hasRegistry, menus: [rowItem('schemas', '3_schema@3')] },
  'eddy.schemas.delete': { title: 'Delete Schema…', target: 'subject', writes: true, palette: hasRegistry,
    menus: [onlyIf('!listMultiSelection', rowItem(anySchema, '9_schema@1'))] },
  'eddy.schemas.deletePermanently': { title: 'Delete Permanently…', target: 'subject', writes: true,
    menus: [onlyIf('!listMultiSelection', rowItem('deletedSchema', '9_schema@1'))] },
  'eddy.schemas.refresh': { title: 'Refresh Schemas', menus: [rowItem('schemas', '1_schema@1')] },
} satisfies Record<`eddy.${string}`, CommandEntry>;
