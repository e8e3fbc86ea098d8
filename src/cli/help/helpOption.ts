/** Detects `--help`. It is separate from `help.ts`, so that other commands start without the help texts. */

export function hasHelpOption(args: readonly string[]): boolean {
  // The arguments after `--` are not options of Eddy.
  const ownArgs = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  return ownArgs.some((argument) => argument === '--help' || argument === '-h');
}
