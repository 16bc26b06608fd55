namespace GitOpsKafka.Core.Contracts;

/// <summary>
/// A value that was observed, or the reason why it could not be observed. An unknown value must not be treated as
/// absent. A closed hierarchy. Immutable.
/// </summary>
public closed record Observed<T>
{
    public sealed record Known(T Value) : Observed<T>;

    /// <summary>The value could not be observed.</summary>
    /// <param name="Reason">A one-line description of the cause.</param>
    public sealed record Unknown(string Reason) : Observed<T>;
}
