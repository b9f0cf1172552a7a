/** Whether an error reports a refused connection: the host is up, but nothing listens on the port yet. */
export const isRefused = ({ message }: { readonly message: string }): boolean => message.includes('ECONNREFUSED');
