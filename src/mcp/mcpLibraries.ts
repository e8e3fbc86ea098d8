/**
 * The entry point of the bundle with the MCP server's libraries. A direct import of a library would add it to
 * the bundle of both servers, and slow down the start of `eddy ui`.
 */
import * as zod from 'zod';

export { McpServer } from '@modelcontextprotocol/server';
export { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';

/** The parts of zod that the tools use. Its own `z` would add all of zod to the bundle, with every locale. */
export const z = {
  array: zod.array,
  boolean: zod.boolean,
  enum: zod.enum,
  int: zod.int,
  looseObject: zod.looseObject,
  number: zod.number,
  record: zod.record,
  strictObject: zod.strictObject,
  string: zod.string,
  union: zod.union,
  unknown: zod.unknown,
};
