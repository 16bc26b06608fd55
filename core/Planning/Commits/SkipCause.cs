namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>Why a file, folder or document of a source is not read as a manifest.</summary>
public enum SkipCause
{
    SourceIgnore,

    /// <summary>The file is in the folder of a kustomization or chart, but is not part of any output.</summary>
    NotRendered,

    OtherApiGroup,

    /// <summary>The name of the file, or of one of its folders, begins with a dot.</summary>
    DotName,

    Extension,

    Submodule,

    SymbolicLink,

    Encrypted,

    /// <summary>The manifest is a value in another document.</summary>
    Embedded,

    /// <summary>The content is binary, a Git LFS pointer, not an object, or above a limit.</summary>
    Unreadable,

    /// <summary>The entry is hidden and outside the source, and a render may have included it earlier.</summary>
    FormerBase,
}
