namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Stores the id of the topic that a spool has sent its events to. Not thread-safe.
/// </summary>
internal sealed class TopicIdFile(string spoolDirectory)
{
    private readonly string _path = Path.Combine(spoolDirectory, "topic-id");

    /// <returns>Null if no id has been stored.</returns>
    public string? Read() => File.Exists(_path) && File.ReadAllText(_path) is { Length: > 0 } id ? id : null;

    public void Write(string topicId)
    {
        var temporary = _path + ".new";
        File.WriteAllText(temporary, topicId);
        File.Move(temporary, _path, overwrite: true);
    }
}
