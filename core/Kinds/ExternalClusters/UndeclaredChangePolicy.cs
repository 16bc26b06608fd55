namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>What happens when an object that no resource declares changes on an external server.</summary>
public enum UndeclaredChangePolicy
{
    Report,
    Ignore,
}
