/**
 * The entry point of the bundle in which `eddy mcp` and `eddy ui` share one client. As a part of `cliMain`,
 * they would slow down each start without a code cache. Each command evaluates only its own server.
 */
type ServeMcp = typeof import('../../src/mcp/serveMcp.ts').serveMcp;
type ServeUi = typeof import('../../src/cli/ui/serveUi.ts').serveUi;

export const serveMcp: ServeMcp = async (options) =>
  (await import('../../src/mcp/serveMcp.ts')).serveMcp(options);
export const serveUi: ServeUi = async (options) =>
  (await import('../../src/cli/ui/serveUi.ts')).serveUi(options);
