/** The tools of the MCP server, in the order of the usual workflow. */
import { clusterTool } from './clusterTool.ts';
import type { Tool } from './tool.ts';

export const tools: readonly Tool[] = [clusterTool];
