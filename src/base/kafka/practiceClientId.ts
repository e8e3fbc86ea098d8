/**
 * The client IDs of practice consumers. Every VS Code window and the brokers recognize them by their format.
 */

export function practiceClientId(number: number): string {
  return `practice-${number}`;
}

export function isPracticeClientId(clientId: string): boolean {
  return /^practice-[1-9]\d*$/.test(clientId);
}
