namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>The output of a render, or the reasons why there is none. Immutable.</summary>
/// <param name="IsRetryable">
/// Whether the failure is temporary, such as a timeout, so that a retry can succeed without a new commit.
/// </param>
internal sealed record RenderResult(byte[] Output, IReadOnlyList<ManifestError> Errors, bool IsRetryable = false)
{
    /// <summary>The errors at the values in the input that the tool has rewritten. The output is still parsed.</summary>
    public IReadOnlyList<ManifestError> Rewritten { get; init; } = [];

    /// <summary>Identifies this output in the parser's cache. A chart can render the same input differently.</summary>
    public string Id { get; } = Guid.NewGuid().ToString();
}
