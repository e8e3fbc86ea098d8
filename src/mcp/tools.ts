/** The tools of the MCP server, in the order of the usual workflow. */
import { clusterTool } from './clusterTool.ts';
import { diagnoseTool } from './diagnoseTool.ts';
import { faultTool } from './faultTool.ts';
import { runTool } from './runTool.ts';
import type { Tool } from './tool.ts';
import { describeTool } from './tools/describeTool.ts';
import { publishTool } from './tools/publishTool.ts';
import { readTool } from './tools/readTool.ts';
import { traceTool } from './tools/traceTool.ts';
import { waitForTool } from './tools/waitForTool.ts';

export const tools: readonly Tool[] = [
  clusterTool,
  describeTool,
  publishTool,
  readTool,
  waitForTool,
  diagnoseTool,
  traceTool,
  runTool,
  faultTool,
];
