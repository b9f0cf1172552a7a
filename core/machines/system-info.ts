/** What a computer's firmware and operating system report about it. Unknown fields are absent. */
export interface SystemInfo {
  /** The manufacturer and product name. */
  readonly model?: string | undefined;
  readonly serial?: string | undefined;
  readonly firmware?: string | undefined;
  readonly cpu?: string | undefined;
  readonly memoryBytes?: number | undefined;
  readonly isVirtual?: boolean | undefined;
}
