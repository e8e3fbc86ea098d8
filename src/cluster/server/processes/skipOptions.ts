/** Separates a runtime's options from the program that it runs. */
export interface OptionSyntax {
  /** The options that are complete in one argument. */
  readonly complete: RegExp;
  /** The options whose value is the next argument. */
  readonly withValue: RegExp;
}

/**
 * Returns the arguments from the first one that is not a known option. It also stops at an unknown option,
 * because the next argument could be that option's value, and therefore a secret.
 */
export function skipOptions(args: readonly string[], syntax: OptionSyntax): readonly string[] {
  for (let index = 0; index < args.length; index++) {
    const argument = args[index] ?? '';
    if (syntax.withValue.test(argument)) index++;
    else if (!syntax.complete.test(argument)) return args.slice(index);
  }
  return [];
}

/** Returns the arguments before the program. After an unknown option, any argument can be an option. */
export function listPossibleOptions(args: readonly string[], syntax: OptionSyntax): readonly string[] {
  const operands = skipOptions(args, syntax);
  return operands[0]?.startsWith('-') ? args : args.slice(0, args.length - operands.length);
}
