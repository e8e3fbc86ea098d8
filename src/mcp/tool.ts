/** The definition of an MCP tool, and the arguments that several tools share. */
import type { ToolAnnotations } from '@modelcontextprotocol/server';
import type * as zod from 'zod';
import type { McpClusters } from './mcpClusters.ts';
import { z } from './mcpLibraries.ts';
import type { Secrets } from './secrets.ts';

export interface ToolContext {
  readonly clusters: McpClusters;
  /** The real, absolute path of the workspace. */
  readonly root: string;
  /** Aborted when the client cancels the call or disconnects. */
  readonly signal: AbortSignal;
  /** Every result is masked. A tool needs this only for text that it encodes or splits. */
  readonly secrets: Secrets;
}

export interface Tool<Input extends zod.ZodType = zod.ZodType> {
  readonly name: string;
  readonly description: string;
  readonly input: Input;
  readonly annotations: ToolAnnotations;
  /**
   * Returns a JSON object, with message contents under keys that start with `untrusted`. `maskResult.ts`
   * lists the fields for names, which are never masked.
   * @throws {Error} with a message that explains how to correct the call
   */
  run(args: zod.output<Input>, context: ToolContext): Promise<object>;
}

/** Infers the type of the arguments from the input schema. */
export function defineTool<Input extends zod.ZodType>(tool: Tool<Input>): Tool {
  return tool;
}

export const clusterArgument = z.string().optional().describe('Cluster name. Default: embedded');
