// Type-checks the UI of all modules. Evaluated after typescript.js; `files` maps each path to its content.
(function () {
  const texts = JSON.parse(files);
  const host = {
    useCaseSensitiveFileNames: () => true,
    fileExists: (path) => path in texts,
    readFile: (path) => texts[path],
    readDirectory: () => Object.keys(texts).filter((path) => path.includes('/src/main/ui/')),
    directoryExists: (path) => Object.keys(texts).some((file) => file.startsWith(path.replace(/\/?$/, '/'))),
    getDirectories: () => [],
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (path) => path,
    getNewLine: () => '\n',
    getDefaultLibFileName: () => '/lib/lib.d.ts',
    getDefaultLibLocation: () => '/lib',
    getSourceFile: (path, options) =>
      path in texts ? ts.createSourceFile(path, texts[path], options) : undefined,
  };
  const config = ts.parseConfigFileTextToJson('/bundles/tsconfig.json', texts['/bundles/tsconfig.json']).config;
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, host, '/bundles');
  const program = ts.createProgram(fileNames, options, host);
  return fileNames.length + ' files\n' + ts.formatDiagnostics(ts.getPreEmitDiagnostics(program), host);
})();
