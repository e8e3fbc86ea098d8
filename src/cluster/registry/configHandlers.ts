/** The handlers of `/config`. They manage the global config and the config of each subject. */
import { type HandlerContext, type HandlerResult, isFlagSet } from './handlerContext.ts';
import { readConfig, readFields } from './model.ts';
import { configRecord } from './records.ts';
import { RegistryApiError } from './registryApiError.ts';
import { hasRules } from './ruleSet.ts';

export function getConfig(context: HandlerContext): HandlerResult {
  const {
    store,
    parameters: [subject = null],
  } = context;
  const ownConfig = store.ownConfig(subject);
  const inherits = subject === null || isFlagSet(context, 'defaultToGlobal');
  if (ownConfig === undefined && !inherits)
    throw new RegistryApiError('noLevel', `Subject '${subject}' has no subject-level compatibility setting.`);
  return {
    response: {
      ...(inherits && store.ownConfig(null)),
      ...ownConfig,
      compatibilityLevel: store.level(subject),
    },
  };
}

/** Changes the settings that the request contains. An explicit null removes a setting. */
export function updateConfig({ store, parameters, body }: HandlerContext): HandlerResult {
  const subject = parameters[0] ?? null;
  const { compatibility, ...settings } = readFields(body);
  // Rules can encrypt fields. If the registry ignored them, clients would publish those fields in plain text.
  if (hasRules(settings.defaultRuleSet) || hasRules(settings.overrideRuleSet))
    throw new RegistryApiError(
      'notPermitted',
      'This registry does not support "defaultRuleSet" and "overrideRuleSet". Register the rules with each schema.',
    );
  // Responses use this name for the level. Ignoring it in a request would look like a successful update.
  if (compatibility === undefined && settings.compatibilityLevel !== undefined)
    throw new RegistryApiError('invalidLevel', 'Rename "compatibilityLevel" to "compatibility".');
  const previous = store.ownConfig(subject);
  const config = readConfig({
    ...previous,
    ...settings,
    compatibilityLevel: compatibility === undefined ? previous?.compatibilityLevel : compatibility,
  });
  const { compatibilityLevel, ...otherSettings } = config;
  return {
    response: { ...otherSettings, ...(compatibilityLevel && { compatibility: compatibilityLevel }) },
    records: [configRecord(subject, Object.keys(config).length > 0 ? config : undefined)],
  };
}

export function deleteConfig(context: HandlerContext): HandlerResult {
  return { ...getConfig(context), records: [configRecord(context.parameters[0] ?? null, undefined)] };
}
