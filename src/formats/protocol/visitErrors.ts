/** Finds the error codes of any response. */

/** The fields with which the parts of a response identify a topic. */
interface TopicFields {
  readonly name?: string | null;
  readonly topic?: string;
  readonly topicId?: string;
}

/**
 * Calls `report` for each error code at any level, with the closest enclosing part that has a topic. The code
 * of a part comes before the codes of its items.
 */
export function visitErrors(
  part: TopicFields & { readonly errorCode?: number; readonly partitionErrorCode?: number },
  report: (code: number, topic: TopicFields) => void,
  enclosing: TopicFields = {},
): void {
  const topic = (part.name ?? part.topic ?? part.topicId) === undefined ? enclosing : part;
  // AddPartitionsToTxn has its own name for the field.
  const code = part.errorCode ?? part.partitionErrorCode;
  if (code) report(code, topic);
  for (const field in part) {
    const items: unknown = part[field as keyof typeof part];
    if (!Array.isArray(items)) continue;
    for (const item of items)
      if (typeof item === 'object' && item !== null && !ArrayBuffer.isView(item))
        visitErrors(item, report, topic);
  }
}
