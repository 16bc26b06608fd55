namespace GitOpsKafka.Worker.Connect;

/// <summary>Deletes generated Secrets before a write unmounts them. Afterward, no object would name them.</summary>
internal interface IMountCleaner
{
    /// <param name="live">The object before the write; null if it does not exist.</param>
    Task CleanAsync(ChangeRun run, KubeObject? live, KubeObject desired, CancellationToken cancellationToken);
}
