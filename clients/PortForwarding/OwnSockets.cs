using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Recognizes the loopback connections that this process has opened. Loopback does not identify the user, and a Kafka
/// client cannot send a secret before its first request. However, only this process has the descriptor of the socket at
/// the other end. Thread-safe.
/// </summary>
internal sealed class OwnSockets
{
    /// <summary>The size of <c>struct sockaddr_in</c>. The system truncates a longer address.</summary>
    private const int AddressBytes = 16;

    private static readonly ConnectSocket NativeConnect = SystemResolver.Export<ConnectSocket>("connect");
    private static readonly GetAddress GetSockName = SystemResolver.Export<GetAddress>("getsockname");
    private static readonly GetAddress GetPeerName = SystemResolver.Export<GetAddress>("getpeername");

    /// <summary>
    /// Closed descriptors stay in the set. The system reuses their numbers, so the set stays small, and a reused number
    /// still belongs to this process.
    /// </summary>
    private readonly ConcurrentDictionary<nint, bool> _descriptors = new();

    [UnmanagedFunctionPointer(CallingConvention.Winapi, SetLastError = true)]
    private delegate int ConnectSocket(nint socket, nint address, int length);

    private delegate int GetAddress(nint socket, [Out] byte[] address, ref int length);

    /// <summary>EINPROGRESS, or WSAEWOULDBLOCK on Windows.</summary>
    private static int InProgress
    {
        get
        {
            if (OperatingSystem.IsWindows())
                return 10035;
            return OperatingSystem.IsLinux() ? 115 : 36;
        }
    }

    /// <summary>Records a socket of this process. Call it before the socket connects.</summary>
    public void Add(nint descriptor) => _descriptors[descriptor] = true;

    /// <summary>Records a non-blocking socket and starts its connection, as librdkafka's <c>connect_cb</c>.</summary>
    /// <returns>0, or the error number of the system.</returns>
    public int Connect(int descriptor, nint address, int length)
    {
        Add(descriptor);
        var error = NativeConnect(descriptor, address, length) == 0 ? 0 : Marshal.GetLastPInvokeError();
        return error == InProgress ? 0 : error;
    }

    /// <summary>Returns whether a recorded socket is the other end of an accepted IPv4 connection.</summary>
    public bool IsPeerOf(Socket accepted) =>
        _descriptors.Keys.Any(descriptor =>
            Read(GetSockName, descriptor)?.Equals(accepted.RemoteEndPoint) == true
            && Read(GetPeerName, descriptor)?.Equals(accepted.LocalEndPoint) == true
        );

    /// <summary>Every system has the port at offset 2 and the IPv4 address at offset 4.</summary>
    /// <returns>Null if the descriptor is not a connected IPv4 socket.</returns>
    private static IPEndPoint? Read(GetAddress getAddress, nint descriptor)
    {
        var address = new byte[AddressBytes];
        var length = address.Length;
        if (getAddress(descriptor, address, ref length) != 0 || length != AddressBytes)
            return null;
        var port = BinaryPrimitives.ReadUInt16BigEndian(address.AsSpan(2));
        return new IPEndPoint(new IPAddress(address.AsSpan(4, 4)), port);
    }
}
