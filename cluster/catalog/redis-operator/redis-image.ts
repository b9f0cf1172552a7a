/** The operator defaults to 6.2.6, in which any client can execute code (CVE-2025-49844). */
export const redisImage = 'redis:6.2.24-alpine';
