namespace GitOpsKafka.Platform.Operations;

/// <summary>The effect that applies the request of an <see cref="IOneTimeRequestKind"/>.</summary>
public interface IOneTimeEffect
{
    /// <summary>The ID of the request.</summary>
    string Request { get; }
}
