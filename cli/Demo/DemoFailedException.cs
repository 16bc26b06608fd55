namespace GitOpsKafka.Cli.Demo;

/// <summary>A step of the demo did not have the expected result.</summary>
internal sealed class DemoFailedException(string message) : Exception(message);
