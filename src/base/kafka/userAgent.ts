/** The User-Agent header of Eddy's HTTP requests. The embedded registry recognises Eddy's commands by it. */
export const userAgent = 'eddy';
