namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>The commits that edit one field, from an installation back to the same files. Immutable.</summary>
/// <param name="Installation">The baseline with the preconditions of the field.</param>
/// <param name="IsOneWay">Whether the revert cannot undo an edit, so that no other field can follow.</param>
internal sealed record FieldScript(
    SpecField Field,
    Baseline Baseline,
    ManifestSet Installation,
    ImmutableArray<HistoryStep> Steps,
    bool IsOneWay
);
