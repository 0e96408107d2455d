@_exported import ModelSupport
