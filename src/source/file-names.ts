/** Whether a file's extension is that of YAML or JSON. */
export const isDocument = (file: string): boolean => /\.(ya?ml|json)$/i.test(file);
