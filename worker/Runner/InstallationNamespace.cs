namespace GitOpsKafka.Worker.Runner;

/// <summary>The namespace in which GitOpsKafka is installed.</summary>
internal sealed record InstallationNamespace(string Name);
