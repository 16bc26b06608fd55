namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// The manifests in <c>docs/examples</c>. There is one for each kind, and together they form one platform. Thread-safe.
/// </summary>
public static class KindExamples
{
    /// <returns>The example as YAML.</returns>
    public static string Of(ResourceKind kind)
    {
        using var stream = kind.ClrType.Assembly.GetManifestResourceStream($"{kind.Name}.yaml")
            ?? throw new InvalidOperationException(
                $"Kind {kind.Name} has no example. Add docs/examples/{kind.Name}.yaml."
            );
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
