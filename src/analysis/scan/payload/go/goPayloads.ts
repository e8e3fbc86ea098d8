/** Finds the payload types of consumers and producers in Go. */
import { findAncestor } from '../../code/syntax/nodes.ts';
import { Sources } from '../dynamic/sources.ts';
import type { Call, Language } from '../interpreter/language.ts';
import { traceTopic } from '../interpreter/traceTopic.ts';
import { unbound, type Value } from '../interpreter/value.ts';
import type { PayloadLanguage } from '../payloadType.ts';
import { callGoLibrary } from './callGoLibrary.ts';
import { GoJsonTypes } from './goJsonTypes.ts';
import { GoPackages, goPaths } from './goPackages.ts';
import { readGoConstruct, readGoSignature } from './readGoConstruct.ts';

const namedFunctions = new Set(['function_declaration', 'method_declaration']);

export const goPayloads: PayloadLanguage = {
  paths: goPaths,
  findSites(site, workspace) {
    const sources = new Sources(workspace);
    const packages = new GoPackages(sources);
    const types = new GoJsonTypes(packages, sources);
    const language: Language = {
      paths: goPaths,
      callTypes: ['call_expression', 'composite_literal', 'type_conversion_expression'],
      read: readGoConstruct,
      readSignature: readGoSignature,
      findEnclosing: (node) => findAncestor(node, namedFunctions),
      findGlobal: (node) => packages.findGlobal(node),
      findMember: (type, name) => packages.findMember(type, name),
      listMethods: (type) => packages.listMethods(type),
      callLibrary: (call, interpreter) => convertScalar(call, packages) ?? callGoLibrary(call, interpreter),
      toPayloadType: (type) => types.readMessage(type),
    };
    return traceTopic(site, language, sources);
  },
};

/** Evaluates a conversion such as `Kind(message.Topic)`, which has the syntax of a call. */
function convertScalar({ node, args: [value] }: Call, packages: GoPackages): Value | undefined {
  const callee = node.field('function');
  if (callee === undefined || !(value?.constants ?? value?.decoded)) return undefined;
  const underlying = packages.findType({ node: callee, bindings: unbound })?.spec.field('type');
  return /^(?:string|u?int\d*)$/.test(underlying?.text ?? '') ? value : undefined;
}
