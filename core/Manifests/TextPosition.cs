using System.Runtime.InteropServices;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// A position in a file. Lines and columns start at 1, and columns count UTF-16 code units. Line 0 refers to the whole
/// file. Immutable.
/// </summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TextPosition(int Line, int Column);
