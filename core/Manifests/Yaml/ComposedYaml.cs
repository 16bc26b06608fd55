namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>The result of parsing one piece of a YAML file.</summary>
/// <param name="Roots">Empty if the syntax is broken or a limit is exceeded. Other errors still leave a tree.</param>
internal sealed record ComposedYaml(
    ImmutableArray<ManifestNode> Roots,
    ManifestErrorList Errors,
    IReadOnlyList<(TextPosition Position, string Message)> Warnings
)
{
    /// <summary>
    /// Parses with YamlDotNet, or else with <see cref="LenientYamlParser"/>. If both parsers reject the syntax, reports
    /// the error of YamlDotNet.
    /// </summary>
    /// <param name="firstLine">The line of the file on which the text begins.</param>
    public static ComposedYaml Parse(string text, int firstLine, ManifestLimits limits, AliasBudget aliases)
    {
        var strict = Compose(isLenient: false);
        if (!strict.IsSyntaxBroken)
            return strict;
        var lenient = Compose(isLenient: true);
        return lenient.IsSyntaxBroken ? strict : lenient;

        ComposedYaml Compose(bool isLenient)
        {
            var errors = new ManifestErrorList("", limits.MaxErrors);
            var events = new YamlEventReader(text, firstLine, errors, isLenient);
            var composer = new YamlComposer(events, limits, aliases);
            var roots = composer.Compose();
            return new ComposedYaml(roots, errors, composer.Warnings) { IsSyntaxBroken = events.IsSyntaxBroken };
        }
    }

    public bool IsSyntaxBroken { get; private init; }
}
