namespace GitOpsKafka.Platform.Operations;

/// <summary>The effect that applies a <see cref="DeclaredRequest"/>.</summary>
public interface IOneTimeEffect
{
    /// <summary>The ID of the request.</summary>
    string Request { get; }
}
