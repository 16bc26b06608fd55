namespace GitOpsKafka.Core.Planning;

/// <summary>A line of a printed plan, and what it reports. Immutable.</summary>
public sealed record PlanLine(string Text, PlanLineKind Kind = PlanLineKind.Plain);

public enum PlanLineKind
{
    Plain,
    Creation,
    Update,

    /// <summary>A deletion, a risk or a block.</summary>
    Danger,
    Detail,
}
