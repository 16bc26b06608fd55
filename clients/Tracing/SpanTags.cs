namespace GitOpsKafka.Clients.Tracing;

/// <summary>The names of the span attributes that several components set.</summary>
public static class SpanTags
{
    public const string Source = "gitopskafka.source";

    /// <summary>The SHA of the commit. See https://opentelemetry.io/docs/specs/semconv/registry/attributes/vcs/.</summary>
    public const string Commit = "vcs.ref.head.revision";

    public const string Branch = "vcs.ref.head.name";
}
