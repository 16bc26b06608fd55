namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// What a loop does in the current asynchronous flow, for the audit log. Unlike a <see cref="WriteScope"/>, it permits
/// nothing. Immutable.
/// </summary>
/// <param name="Name">A phrase that precedes the resource, such as <c>tear down</c>.</param>
internal sealed record LoopActivity(string Name, ResourceKey Resource)
{
    private static readonly AsyncLocal<LoopActivity?> Ambient = new();

    /// <summary>A value lasts until the asynchronous method that has set it returns.</summary>
    public static LoopActivity? Current
    {
        get => Ambient.Value;
        set => Ambient.Value = value;
    }
}
