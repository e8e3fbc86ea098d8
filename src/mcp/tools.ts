/** The tools of the MCP server, in the order of the usual workflow. */
import { clusterTool } from './clusterTool.ts';
import { diagnoseTool } from './diagnoseTool.ts';
import { faultTool } from './faultTool.ts';
import { runTool } from './runTool.ts';
import type { Tool } from './tool.ts';

export const tools: readonly Tool[] = [clusterTool, diagnoseTool, runTool, faultTool];
