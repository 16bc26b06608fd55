namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// If a host registers this service, the reconciler contacts no server of a GitSource, and reports the reason in the
/// status instead. Immutable.
/// </summary>
internal sealed record SourceRestriction(BlockReason Reason)
{
    public static SourceRestriction Demo { get; } =
        new(
            new BlockReason(
                "NotSimulated",
                "the demo contacts no server that a manifest names; to try this source, pass its URL to --repository"
            )
        );
}
