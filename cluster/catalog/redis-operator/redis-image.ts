/** In the operator's default image, any client can execute code (CVE-2025-49844). */
export const redisImage = 'redis:6.2.24-alpine';
