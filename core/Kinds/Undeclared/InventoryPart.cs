namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>A type of object that is read with one request. The names are stored in baselines.</summary>
public enum InventoryPart
{
    Topics,
    Acls,
    Passwords,
    Quotas,
    Connectors,
    Subjects,
}
