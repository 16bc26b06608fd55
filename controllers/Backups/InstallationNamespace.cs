namespace GitOpsKafka.Controllers.Backups;

/// <summary>The namespace in which GitOpsKafka is installed.</summary>
internal sealed record InstallationNamespace(string Name);
