namespace GitOpsKafka.Core.Sla;

/// <summary>A service level indicator, which can have an objective and an error budget.</summary>
public enum Indicator
{
    Availability,
    Latency,
}
