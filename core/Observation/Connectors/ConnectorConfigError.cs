namespace GitOpsKafka.Core.Observation.Connectors;

/// <summary>An error from the validation of a connector's configuration. Immutable.</summary>
/// <param name="Key">The setting that has the error.</param>
/// <param name="Message">The explanation. It quotes no resolved reference, but it can quote a literal value.</param>
public sealed record ConnectorConfigError(string Key, string Message)
{
    /// <summary>Whether the value is invalid or missing by itself, regardless of the other settings.</summary>
    public bool IsAboutKeyAlone { get; init; }
}
