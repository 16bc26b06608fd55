using GitOpsKafka.Cli.Install;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Init;

/// <summary>Creates the files of a starter repository from the embedded templates. Pure.</summary>
internal static class StarterRepository
{
    /// <summary>The values of <c>--ci</c>. The first is the default.</summary>
    public static ImmutableArray<string> CiSystems { get; } = ["github", "gitlab", "none"];

    /// <param name="namespace">A valid namespace name. It is inserted without escaping.</param>
    /// <param name="source">A valid source name. It is inserted without escaping.</param>
    /// <returns>The files, with paths relative to the root of the repository.</returns>
    public static List<(string Path, string Text)> Create(string @namespace, string source, string ci)
    {
        var readme = Render("README.md");
        List<(string Path, string Text)> files =
        [
            ("README.md", ci == "none" ? readme : $"{readme}\n{Render($"README-{ci}.md")}"),
            ("clusters/main.yaml", Render("cluster.yaml")),
            ("topics/orders.yaml", Render("topic.yaml")),
            ("users/checkout.yaml", Render("user.yaml")),
            ("gitopskafka.schema.json", EditorSchema.Write()),
        ];
        if (ci == "github")
            files.Add((".github/workflows/gitopskafka.yaml", Render("github.yaml")));
        if (ci == "gitlab")
            files.Add((".gitlab-ci.yml", Render("gitlab.yaml")));
        return files;

        string Render(string template) =>
            Read(template)
                .Replace("__NAMESPACE__", @namespace, StringComparison.Ordinal)
                .Replace("__SOURCE__", source, StringComparison.Ordinal)
                .Replace("__VERSION__", ProductVersion.Number, StringComparison.Ordinal);
    }

    private static string Read(string template)
    {
        var stream = typeof(StarterRepository).Assembly.GetManifestResourceStream($"Init.{template}")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
