namespace GitOpsKafka.Queries;

/// <summary>How much attention a resource, a change or an event needs. A user interface maps it to a color.</summary>
public enum StatusLevel
{
    Neutral,

    /// <summary>The item had no effect, such as a superseded change.</summary>
    Inactive,
    Success,
    Warning,
    Error,
}
