/** Finds the payload types of consumers and producers in C#. */
import { Sources } from '../dynamic/sources.ts';
import type { Language } from '../interpreter/language.ts';
import { traceTopic } from '../interpreter/traceTopic.ts';
import type { PayloadLanguage } from '../payloadType.ts';
import { CsharpClasses, csharpPaths } from './csharpClasses.ts';
import { CsharpJsonTypes } from './csharpJsonTypes.ts';
import { CsharpLibraries } from './csharpLibraries.ts';
import { findDeclaredEndpoint } from './findDeclaredEndpoint.ts';
import { findEnclosingFunction, readCsharpConstruct, readCsharpSignature } from './readCsharpConstruct.ts';

export const csharpPayloads: PayloadLanguage = {
  paths: csharpPaths,
  findSites(site, workspace) {
    const sources = new Sources(workspace);
    const classes = new CsharpClasses(sources);
    const libraries = new CsharpLibraries(classes, sources);
    const language: Language = {
      paths: csharpPaths,
      callTypes: [
        'invocation_expression',
        'object_creation_expression',
        'implicit_object_creation_expression',
        'constructor_initializer',
        'primary_constructor_base_type',
      ],
      read: readCsharpConstruct,
      readSignature: readCsharpSignature,
      findEnclosing: findEnclosingFunction,
      findGlobal: (node) => classes.findGlobal(node),
      findMember: (type, name, argumentCount) => classes.findMember(type, name, argumentCount),
      listMethods: (type) => classes.listMethods(type),
      findConstructor: (type, argumentCount) => classes.findConstructor(type, argumentCount),
      listSpecializations: (method) => classes.listSpecializations(method),
      findImplementation: (type) => classes.findImplementation(type),
      callLibrary: (call, interpreter) => libraries.call(call, interpreter),
      toPayloadType: (type, serializer) =>
        new CsharpJsonTypes(classes, sources, serializer).readMessage(type),
    };
    return findDeclaredEndpoint(site, language, sources) ?? traceTopic(site, language, sources);
  },
};
