/** Focuses a text field and selects its text, so that typing replaces it. */
export function selectField(id: string): void {
  const field = document.getElementById(id) as HTMLInputElement | null;
  field?.focus();
  field?.select();
}
