/** Returns `cp-1: Install Talos`, or only the title if it already names the machine. */
export function stepName({ title, machine }: { readonly title: string; readonly machine?: string }): string {
  return machine === undefined || title.includes(machine) ? title : `${machine}: ${title}`;
}
