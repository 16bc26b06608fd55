namespace GitOpsKafka.Core.Ports;

/// <summary>A source of desired state, which is a branch and path of a Git repository.</summary>
public interface IDesiredSource
{
    /// <summary>
    /// The key of the source, <c>GitSource/namespace/name</c>. Resources that are applied from the source have its name
    /// in a label.
    /// </summary>
    ResourceKey Key { get; }

    /// <summary>
    /// Returns the latest revision. It returns the same instance until the commit changes. If the source cannot be
    /// reached or read, it throws <see cref="DesiredSourceException"/>, so that an unknown state never looks empty.
    /// </summary>
    Task<Revision> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Does local work that makes the first read faster, while the caller waits for something else.</summary>
    Task PrepareAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
