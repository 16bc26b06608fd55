namespace GitOpsKafka.TestCluster;

/// <summary>
/// Thrown when a process of the test harness fails. The message names the process and includes the end of its log.
/// </summary>
public sealed class ChildProcessException(string message) : Exception(message);
