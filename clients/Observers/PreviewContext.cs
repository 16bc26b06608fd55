namespace GitOpsKafka.Clients.Observers;

/// <summary>The plan and the state that belong to the preview of a change. Immutable.</summary>
/// <param name="Now">The time at which the plan is assumed to be applied.</param>
public sealed record PreviewContext(Plan Plan, ObservedState Observed, DateTimeOffset Now)
{
    /// <summary>The flag of <c>plan</c> that sets <see cref="TrustsConnectorConfig"/>.</summary>
    public const string TrustFlag = "--trust-connector-config";

    /// <summary>
    /// Whether Kafka Connect may validate a connector together with its secrets. A plugin can log in to the server that
    /// the configuration names, so an unreviewed manifest could send a password to any address.
    /// </summary>
    public bool TrustsConnectorConfig { get; init; }
}
