/** Detects a list or map that changes in a function to which it is passed, as in `fill(configs)`. */
import { type Call, type Declaration, type Expression, expressionText, simpleName } from '../program.ts';
import { findArgument, type SymbolTable } from '../resolve/symbolTable.ts';
import { untrackedChange } from './applyChanges.ts';
import type { ExactValue, Frame } from './exactValue.ts';

const changesFirstArgument = /^(?:Object\.assign|Collections\.addAll|maps\.Copy|delete)$/;
/** Library functions that write to an argument, as in `_.merge(a, b)` or `Unmarshal(data, &a)`. */
const writesFirstArgument = /^(?:assign|merge|defaults|extend|putAll)/i;
const writesAnyArgument = /^(?:fill|populate|unmarshal|decode)|Into$/i;

/** Other library functions are assumed to change a collection only if it would otherwise be empty. */
export function mayBeChangedByCall(
  value: ExactValue,
  variable: Declaration,
  readOffset: number,
  readFrame: Frame,
  enter: (call: Call, caller: Frame) => { readonly functions: readonly Declaration[]; readonly frame: Frame },
): boolean {
  if (value?.kind !== 'list' && value?.kind !== 'map') return false;
  const isEmpty = (value.kind === 'list' ? value.items : value.entries).length === 0;
  // The loop also visits the parameters that it adds, once each.
  const aliases = new Map([[variable, readFrame]]);
  for (const [alias, caller] of aliases) {
    if (alias !== variable && isChanged(alias, caller.file.scopes)) return true;
    for (const [call, argument] of caller.file.scopes.getCallsWith(alias)) {
      if (alias === variable && argument.offset === readOffset) continue;
      const { callee, arguments: args } = call;
      if (isEmpty) return true;
      if (args[0]?.value === argument && changesFirstArgument.test(expressionText(callee))) return true;
      if (isBuilderCall(call)) continue;
      const { functions, frame } = enter(call, caller);
      if (functions.length === 0 && isOutputArgument(call, argument)) return true;
      for (const parameter of frame.file.scopes.getParameters(functions[0]?.name ?? ''))
        if (findArgument(parameter, args) === argument) aliases.set(parameter, frame);
    }
  }
  return false;
}

/** Many builders can share one map, and evaluating all their chains would exhaust the work budget. */
function isBuilderCall({ callee }: Call): boolean {
  if (callee.kind !== 'member' || callee.object.kind !== 'call') return false;
  return callee.name === 'configs' || callee.object.callee.kind === 'member';
}

function isOutputArgument({ callee, arguments: args }: Call, argument: Expression): boolean {
  const name = simpleName(callee) ?? '';
  if (writesAnyArgument.test(name)) return true;
  // With one argument, a call such as `all.putAll(configs)` changes its receiver.
  return args.length > 1 && args[0]?.value === argument && writesFirstArgument.test(name);
}

function isChanged(parameter: Declaration, scopes: SymbolTable): boolean {
  if (scopes.getInsertions(parameter).length > 0) return true;
  const methods = scopes.getCallsOn(parameter).map(({ callee }) => simpleName(callee) ?? '');
  return methods.some((name) => name.endsWith('=') || untrackedChange.test(name));
}
