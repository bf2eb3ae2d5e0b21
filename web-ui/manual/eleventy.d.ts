// The part of Eleventy's API that the build uses. The package has no types.
declare module "@11ty/eleventy" {
  interface Site {
    setUseGitIgnore(isUsed: boolean): void;
    setTemplateFormats(formats: string): void;
    addGlobalData(name: string, value: string | (() => (data: { page: { inputPath: string } }) => string)): void;
    amendLibrary(name: "md", amend: (library: import("markdown-it").MarkdownIt) => void): void;
    addTransform(name: string, transform: (content: string, outputPath: string) => string): void;
  }
  export default class Eleventy {
    constructor(
      input: string,
      output: string,
      options: { quietMode: boolean; configPath: false; config(site: Site): void },
    );
    write(): Promise<unknown>;
  }
}
